/** What a node's agent answers over HTTPS: the paths of a kubelet, for the API server and whoever else may ask. */
@NullMarked
package io.davit.node.server;

import org.jspecify.annotations.NullMarked;
