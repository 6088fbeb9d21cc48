package store

import (
	"fmt"

	"github.com/quorate/quorate/internal/sql/jobrows"
	"github.com/quorate/quorate/store/engine"
)

// restore returns the statements that give a function or view its earlier definition.
func restore(d engine.Dialect, o object) []string {
	if d == engine.PostgreSQL && o.name == jobrows.DemandName {
		o.ddl = fmt.Sprintf(narrowViewBlock, o.name, o.ddl, jobrows.ForWorkers)
	}
	return replace(d, o)
}

// narrowViewBlock makes a view anew, since PostgreSQL cannot take a column from one. The new view gets the owner and
// the rights of the old one, and none by default. The server refuses it while another view depends on this one.
const narrowViewBlock = `DECLARE
	rights text[]:=ARRAY(
		SELECT format('GRANT %%s%%s ON %[1]s TO %%s%%s',a.privilege_type,o.part,CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END,CASE WHEN a.is_grantable THEN ' WITH GRANT OPTION' END)
		FROM (SELECT NULL AS part,relacl AS acl FROM pg_class WHERE oid=to_regclass('%[1]s')
			UNION ALL SELECT format('(%%I)',attname),attacl FROM pg_attribute WHERE attrelid=to_regclass('%[1]s') AND attname<>'%[3]s') o,aclexplode(o.acl) a);
	view_owner regrole:=(SELECT relowner FROM pg_class WHERE oid=to_regclass('%[1]s'));
	each_one text;
BEGIN
DROP VIEW IF EXISTS %[1]s;
%[2]s;
FOR each_one IN SELECT DISTINCT CASE WHEN a.grantee=0 THEN 'PUBLIC' ELSE a.grantee::regrole::text END FROM pg_class c,aclexplode(c.relacl) a WHERE c.oid=to_regclass('%[1]s') AND a.grantee<>c.relowner LOOP
	EXECUTE 'REVOKE ALL ON %[1]s FROM '||each_one;
END LOOP;
IF view_owner IS NOT NULL THEN
	EXECUTE 'ALTER VIEW %[1]s OWNER TO '||view_owner::text;
END IF;
FOREACH each_one IN ARRAY rights LOOP
	EXECUTE each_one;
END LOOP;
END`
