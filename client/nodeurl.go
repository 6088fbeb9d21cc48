package client

import (
	"cmp"
	"errors"
	"fmt"
	"net"
	"net/url"
	"strconv"
	"strings"

	"github.com/quorate/quorate/store/engine"
)

// parseNodeURLs reads lists like "http://user:pw@host1:4001,host2:4001". An element without
// a scheme takes the one before it. Errors do not repeat the addresses, which may hold a password.
//
// If no scheme precedes an element, it gets http, unless that would send credentials to another host unencrypted.
// hasAuth says that an option supplies credentials.
func parseNodeURLs(urls []string, hasAuth bool) ([]*url.URL, error) {
	var parsed []*url.URL
	scheme := ""
	firstAssumed := 0 // the number of the first URL of another host for which http is assumed
	for _, list := range urls {
		for i, s := range strings.Split(list, ",") {
			if s = strings.TrimSpace(s); s == "" {
				continue
			}
			invalid := func(reason string) error {
				return &engine.InvalidError{Field: fmt.Sprintf("node URL %d", len(parsed)+1), Reason: reason}
			}
			if end := strings.Index(s, "://"); end >= 0 {
				scheme = s[:end+3]
			} else if i > 0 && strings.Contains(s, "@") {
				return nil, invalid("has an @ after a comma; put credentials only in the first URL of a list, and write a comma in them as %2C")
			} else {
				s = cmp.Or(scheme, "http://") + s
			}
			u, err := parseNodeURL(s)
			if err != nil {
				return nil, invalid(err.Error())
			}
			parsed = append(parsed, u)
			hasAuth = hasAuth || u.User != nil
			if scheme == "" && !isLoopback(u.Hostname()) {
				firstAssumed = cmp.Or(firstAssumed, len(parsed))
			}
		}
	}
	if len(parsed) == 0 {
		return nil, &engine.InvalidError{Field: "node URL", Reason: "is missing"}
	}
	if hasAuth && firstAssumed > 0 {
		return nil, &engine.InvalidError{
			Field:  fmt.Sprintf("node URL %d", firstAssumed),
			Reason: "needs a scheme, because it gets credentials; begin it with https://, or with http:// to send them unencrypted",
		}
	}
	return parsed, nil
}

func isLoopback(host string) bool { return host == "localhost" || net.ParseIP(host).IsLoopback() }

// parseNodeURL parses the address of a node. Its errors do not repeat it.
func parseNodeURL(raw string) (*url.URL, error) {
	_, rest, _ := strings.Cut(raw, "://")
	if i := strings.IndexAny(rest, "/?#"); i >= 0 && strings.Contains(rest[i:], "@") {
		// Otherwise "http://user:12/34@host" would be a node "user" with port 12.
		return nil, errors.New("has an @ after its host; in credentials, write / as %2F, ? as %3F and # as %23")
	}
	u, err := url.Parse(raw)
	if err != nil {
		return nil, errors.New("cannot be parsed") // the text of err holds the address
	}
	port, err := strconv.Atoi(cmp.Or(u.Port(), "1"))
	switch {
	case u.Scheme != "http" && u.Scheme != "https":
		return nil, errors.New("begins with neither http:// nor https://")
	case u.Hostname() == "":
		return nil, errors.New("has no host")
	case err != nil || port < 1 || port > 65535:
		return nil, errors.New("has a port outside the range 1 to 65535")
	case u.RawQuery != "" || u.ForceQuery || u.Fragment != "":
		return nil, errors.New("has a query or a fragment")
	}
	return &url.URL{
		Scheme: u.Scheme, User: u.User, Host: strings.ToLower(u.Host),
		Path: strings.TrimRight(u.Path, "/"), RawPath: strings.TrimRight(u.RawPath, "/"),
	}, nil
}

// parseAdvertised parses an address from a redirect or a list of nodes, and refuses one that could expose the
// credentials.
func (s *nodeSet) parseAdvertised(from *node, raw string) (*url.URL, error) {
	u, err := parseNodeURL(raw)
	switch {
	case err != nil:
		return nil, fmt.Errorf("the address %w", err)
	case u.User != nil:
		return nil, errors.New("the address has credentials")
	case from.url.Scheme == "https" && u.Scheme != "https":
		return nil, errors.New("the address uses http, but the node that named it uses https")
	case s.scrubber.Text(raw) != raw:
		return nil, errors.New("the address contains a secret or unprintable characters, or is too long")
	}
	return u, nil
}
