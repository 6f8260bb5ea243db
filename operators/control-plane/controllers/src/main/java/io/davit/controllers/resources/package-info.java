/** Objects of any resource that the API server has, whether a class exists for them or not: by their metadata alone. */
@NullMarked
package io.davit.controllers.resources;

import org.jspecify.annotations.NullMarked;
