/** Stores etcd snapshots in a repository, verifies them, and finds recovery points. */
@NullMarked
package io.davit.etcd.repository;

import org.jspecify.annotations.NullMarked;
