package postgres

import (
	"testing"

	"github.com/quorate/quorate/internal/testing/testkit"
	"github.com/quorate/quorate/store/engine"
)

func TestAFullDiskIsTheEnginesTrouble(t *testing.T) {
	e := open(t, schema(t))
	refuse := func(code string) {
		_, err := e.Exec(t.Context(), []engine.Statement{st("DO 'BEGIN RAISE EXCEPTION ''no room'' USING ERRCODE=''" + code + "''; END'")})
		testkit.WantErr(t, err, engine.ErrFull)
	}
	refuse("53400")
	must(t, e.Trouble())
	refuse("53100")
	exec(t, e, put("small", 1))
	testkit.WantErr(t, e.Trouble(), engine.ErrFull)
	if testkit.Kinds(e.Trouble()) != 0 {
		t.Errorf("%v has an outcome", e.Trouble())
	}
}
