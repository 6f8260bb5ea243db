/** Reads the lag of Kafka consumer groups. */
@NullMarked
package io.davit.hpa.kafka;

import org.jspecify.annotations.NullMarked;
