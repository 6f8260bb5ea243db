/** Tests of the programming model, with controllers and the generated RBAC rules. */
@NullMarked
package io.davit.test.controllers.model;

import org.jspecify.annotations.NullMarked;
