package io.distric.security;

import java.security.cert.CertPathBuilderException;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertPathValidatorException.BasicReason;
import java.security.cert.CertificateException;
import java.security.cert.PKIXReason;
import java.util.Locale;

/** Why a node refuses a certificate. */
public enum CertificateFault {
  EXPIRED("it has expired", "renew it"),
  NOT_YET_VALID("it is not valid yet", "correct the clocks of both machines, or wait"),
  UNKNOWN_AUTHORITY(
      "no authority in tls.authoritiesFile has signed it",
      "if it belongs to a node, sign it with the authority of the cluster, or add its authority"
          + " to this file"),
  WRONG_NAME(
      "it does not contain the name under which the coordinator is reached",
      "add this name to the certificate, or use one of its names in cluster.coordinators"),
  WRONG_ROLE(
      "its names do not have the role that it has asked for",
      "if it belongs to a node, add a name to tls.coordinators or tls.workers"),
  UNUSABLE(
      "its key usage or its algorithm is not allowed",
      "create one that allows both TLS clients and TLS servers");

  private final String cause;
  private final String advice;

  CertificateFault(String cause, String advice) {
    this.cause = cause;
    this.advice = advice;
  }

  /** Finds the fault in the error of a check that did not compare names. */
  static CertificateFault of(CertificateException error) {
    for (Throwable each = error; each != null; each = each.getCause()) {
      if (each instanceof CertPathBuilderException) {
        return UNKNOWN_AUTHORITY;
      }
      if (each instanceof CertPathValidatorException invalid) {
        return of(invalid.getReason());
      }
    }
    return UNUSABLE;
  }

  private static CertificateFault of(CertPathValidatorException.Reason reason) {
    if (reason == BasicReason.EXPIRED) {
      return EXPIRED;
    }
    if (reason == BasicReason.NOT_YET_VALID) {
      return NOT_YET_VALID;
    }
    boolean foreign =
        reason == PKIXReason.NO_TRUST_ANCHOR || reason == BasicReason.INVALID_SIGNATURE;
    return foreign ? UNKNOWN_AUTHORITY : UNUSABLE;
  }

  /** Returns the name in the API, such as {@code not_yet_valid}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the fault in the words of a message to the operator. */
  public String cause() {
    return cause;
  }

  /** Says what the operator can do. */
  public String advice() {
    return advice;
  }
}
