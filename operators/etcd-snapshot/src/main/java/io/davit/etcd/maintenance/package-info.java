/** Defragments etcd databases and clears the alarms that can be cleared automatically. */
@NullMarked
package io.davit.etcd.maintenance;

import org.jspecify.annotations.NullMarked;
