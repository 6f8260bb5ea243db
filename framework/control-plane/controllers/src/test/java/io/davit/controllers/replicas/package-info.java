/** Several replicas of an application, as processes of their own. */
@NullMarked
package io.davit.controllers.replicas;

import org.jspecify.annotations.NullMarked;
