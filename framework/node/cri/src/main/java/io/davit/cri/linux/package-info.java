/** Access to the Linux host: system information, mounts and external programs. */
@NullMarked
package io.davit.cri.linux;

import org.jspecify.annotations.NullMarked;
