// Package guest tests Quorate with the migration tools and database libraries that applications have.
//
// It is a module of its own, so that Quorate's users depend on none of them. All its tests need PostgreSQL.
package guest
