// Package storetest is the conformance suite for storage engines. If an engine passes it, you can pass that engine to
// [store.Open], and all guarantees of package store hold for both the synchronous and the asynchronous API.
//
//	func TestEngine(t *testing.T) {
//		storetest.Run(t, storetest.Harness{Open: func(t testing.TB) storetest.Database {
//			return storetest.Database{Engine: open(t)} // a new database each time
//		}})
//	}
//
// [RunEngine] runs only the first half of [Run], which tests the engine without a store. [Benchmark] measures the
// engine's performance.
//
// Each guarantee has its own subtest, which is named after it:
//
//	go test -run 'TestEngine/async/unknown_outcome'
//
// The suite injects network faults between the store and the engine: lost responses, and requests that arrive twice or
// late. Run does not use timers to trigger these faults, so its duration depends on the engine's speed. It executes a
// few thousand transactions on about three hundred databases.
package storetest
