/** The etcd snapshot operator as a standalone application for any cluster. */
@NullMarked
package io.davit.etcd.application;

import org.jspecify.annotations.NullMarked;
