/** Direct access to the API server, for operators that handle arbitrary kinds or share a resource's status. */
@NullMarked
package io.davit.operator.client;

import org.jspecify.annotations.NullMarked;
