/** The contract between the server and an application whose API it hosts in the same process. */
@NullMarked
package io.davit.apiserver.application;

import org.jspecify.annotations.NullMarked;
