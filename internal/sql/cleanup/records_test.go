package cleanup_test

import (
	"testing"
	"time"
)

func TestRetentionGoesPastPagesOfRecords(t *testing.T) {
	inFakeTime(t, func(t *testing.T, d *database) {
		const records = 1100
		d.fill("executions(id,definition_id,version,quorate_listed,quorate_list,quorate_moved,data)", records,
			`'record'||i,'job',1,1,'DONE',%d+i,'{"context":{"created_at":1}}'`, time.Now().Add(-3*day).UnixMicro())
		d.finish("job", "old", "DONE", 3, time.Now().Add(-2*day), 0)
		d.retain("job", day)
		d.await("executions WHERE id LIKE 'old%'", 0)
		d.want("executions", records)
	})
}
