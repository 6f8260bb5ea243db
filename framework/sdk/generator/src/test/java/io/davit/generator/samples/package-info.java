/** Sample operators for the generator's tests. */
package io.davit.generator.samples;
