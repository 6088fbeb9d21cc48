// Package tagged has a mistake behind a build tag.
package tagged
