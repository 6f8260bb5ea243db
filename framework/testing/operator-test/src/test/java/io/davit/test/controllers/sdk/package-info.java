/** An operator as users of java-operator-sdk write it, which leaves it to the cluster to delete what its resources own. */
@NullMarked
package io.davit.test.controllers.sdk;

import org.jspecify.annotations.NullMarked;
