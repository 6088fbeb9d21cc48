package keys

import (
	"sync"
	"sync/atomic"
)

// maxMemos is far more keys than a program declares. It bounds the memory of one that passes on its users' texts.
const maxMemos = 4096

// memo remembers the results of a function that succeeds. The zero value is empty.
type memo[K comparable, V any] struct {
	results sync.Map
	size    atomic.Int64
}

func (m *memo[K, V]) get(key K, compute func(K) (V, error)) (V, error) {
	if known, ok := m.results.Load(key); ok {
		return known.(V), nil
	}
	result, err := compute(key)
	if err == nil && m.size.Add(1) <= maxMemos {
		m.results.Store(key, result)
	}
	return result, err
}
