/** The kubelet's HTTPS API, for the API server and other authorized clients. */
@NullMarked
package io.davit.kubelet.server;

import org.jspecify.annotations.NullMarked;
