/** The optional package that stores backups in S3, with the AWS SDK for Java. */
@NullMarked
package io.distric.backup.s3;

import org.jspecify.annotations.NullMarked;
