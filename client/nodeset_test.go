package client

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/quorate/quorate/store/engine"
)

// It does not matter what the other nodes speak.
func TestTLSNodeNeverNamesAPlainOne(t *testing.T) {
	o, err := newOptions(nil)
	if err != nil {
		t.Fatal(err)
	}
	e, err := newNodeSet([]string{"http://plain:4001", "https://secure:4001"}, o)
	if err != nil {
		t.Fatal(err)
	}
	plain, secure := e.nodes[0], e.nodes[1]
	if n := e.update(secure, listOf("http://new:4001", "http://plain:4001"), nil); n[0] != nil || n[1] != nil {
		t.Errorf("listed by a node with TLS: %v", n)
	}
	if _, err := e.redirectTarget(secure, "http://plain:4001/db/execute", "/db/execute"); !errors.Is(err, errBadRedirect) {
		t.Errorf("redirected by a node with TLS: %v", err)
	}
	if n := e.update(plain, listOf("http://new:4001", "https://secure:4001"), nil); n[0] == nil || n[1] != secure {
		t.Errorf("listed by a node without TLS: %v", n)
	}
}

// Nothing that a server says changes where a configured node is, or adds another application
// on its host.
func TestConfiguredNodesStayWhereTheyAre(t *testing.T) {
	o, err := newOptions(nil)
	if err != nil {
		t.Fatal(err)
	}
	e, err := newNodeSet([]string{"http://one:4001/a", "http://one:4001/b", "http://two:4001"}, o)
	if err != nil {
		t.Fatal(err)
	}
	before := fmt.Sprint(e.all())
	by := e.nodes[2]
	for location, want := range map[string]string{
		"http://one:4001/a/db/execute":    "http://one:4001/a",
		"http://one:4001/b/db/execute":    "http://one:4001/b",
		"http://two:4001/evil/db/execute": "http://two:4001",
		"http://TWO:4001/db/execute?x":    "http://two:4001",
	} {
		if n, err := e.redirectTarget(by, location, "/db/execute"); err != nil || n.String() != want {
			t.Errorf("%s: %v, %v", location, n, err)
		}
	}
	for _, location := range []string{"http://two:4001/login", "http://u:p@two:4001/db/execute", "http://three:4001/db/execute", "//two:4001/db/execute"} {
		if n, err := e.redirectTarget(by, location, "/db/execute"); err == nil {
			t.Errorf("%s: followed to %v", location, n)
		}
	}
	e.update(by, listOf("http://one:4001", "http://two:4001/evil", "http://three:4001/evil"), nil)
	if after := fmt.Sprint(e.all()); after != before {
		t.Errorf("%s became %s", before, after)
	}
}

// Each list may name others; the newest of them count.
func TestListedNodesAreBounded(t *testing.T) {
	o, err := newOptions(nil)
	if err != nil {
		t.Fatal(err)
	}
	e, err := newNodeSet([]string{"http://one:4001"}, o)
	if err != nil {
		t.Fatal(err)
	}
	var last []*node
	for i := range 100 {
		addresses := []string{""} // one without address, so the list is not complete
		for j := range 20 {
			addresses = append(addresses, fmt.Sprintf("http://n%d-%d:4001", i, j))
		}
		last = e.update(e.nodes[0], listOf(addresses...), nil)[1:]
	}
	all := e.all()
	if len(all) != 1+maxNodes || !all[0].isConfigured {
		t.Errorf("%d nodes, beginning with %v", len(all), all[0])
	}
	for _, n := range last {
		if !slices.Contains(all, n) {
			t.Errorf("%v of the newest list is gone", n)
		}
	}
	// A complete list ends them.
	e.update(e.nodes[0], listOf("http://one:4001", "http://two:4001"), nil)
	if got := fmt.Sprint(e.all()); got != "[http://one:4001 http://two:4001]" {
		t.Error(got)
	}
}

// listOf returns a list of nodes whose first is the leader.
func listOf(addresses ...string) nodeList {
	return nodeList{members: make([]memberID, len(addresses)), addresses: addresses}
}

func TestCredentialsForAnotherHostNeedAScheme(t *testing.T) {
	for _, tc := range []struct {
		urls      []string
		option    Option
		isRefused bool
	}{
		{[]string{"app:secret@db1:4001"}, nil, true},
		{[]string{"db1:4001"}, WithBasicAuth("app", "secret"), true},
		{[]string{"app:secret@localhost:4001,db2:4001"}, nil, true},
		{[]string{"db1:4001", "https://app:secret@db2:4001"}, nil, true},
		{[]string{"db1:4001"}, nil, false},
		{[]string{"http://app:secret@db1:4001,db2:4001", "db3:4001"}, nil, false},
		{[]string{"app:secret@LOCALHOST:4001,127.0.0.2:4001,[::1]:4001"}, nil, false},
	} {
		o, err := newOptions([]Option{tc.option})
		if err != nil {
			t.Fatal(err)
		}
		_, err = newNodeSet(tc.urls, o)
		if errors.Is(err, engine.ErrInvalid) != tc.isRefused || strings.Contains(fmt.Sprint(err), "secret") {
			t.Errorf("%v: %v", tc.urls, err)
		}
	}
}

func TestWhichAddressesMayHideSeveralNodes(t *testing.T) {
	o, err := newOptions(nil)
	if err != nil {
		t.Fatal(err)
	}
	s, err := newNodeSet([]string{"http://front:4001"}, o)
	if err != nil {
		t.Fatal(err)
	}
	front := s.nodes[0]
	for _, step := range []struct {
		advertised []string
		mayHide    bool
	}{
		{[]string{"http://a:4001"}, false},
		{[]string{"http://a:4001", "http://b:4001"}, true},
		{[]string{"http://front:4001", "http://front:4001"}, true},
		{[]string{"http://front:4001", "http://b:4001"}, false},
		{[]string{"", "http://b:4001"}, false},
	} {
		list := nodeList{addresses: step.advertised, leader: len(step.advertised) - 1}
		for i := range step.advertised {
			list.members = append(list.members, memberID{nodeID: fmt.Sprint(i)})
		}
		if s.update(front, list, nil); front.mayHideSeveralNodes() != step.mayHide {
			t.Errorf("with %v: want %v", step.advertised, step.mayHide)
		}
	}
}
