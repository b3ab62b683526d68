/** The seed and the number of cases of random tests. The tests of each module can use them. */
package io.distric.qa.random;
