/** Opens and reuses the connections to brokers. */
@NullMarked
package io.davit.hpa.connection;

import org.jspecify.annotations.NullMarked;
