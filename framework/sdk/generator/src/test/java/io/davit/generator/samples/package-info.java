/** The operators that the generator is tried with. */
package io.davit.generator.samples;
