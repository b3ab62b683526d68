import { X509Certificate } from "node:crypto";

/** With TLS 1.3, a refusal arrives after the handshake, and often only as a closed connection. */
const REFUSAL = /alert|ECONNRESET|EPIPE|connection dropped|session closed|disconnected/i;

/**
 * Adds the probable cause to the error of a TLS connection over which the coordinator has not answered.
 *
 * @param certificate the certificate of the worker as PEM
 */
export function explainTlsFailure(certificate: string | undefined, error: string): string {
  // Errors of OpenSSL contain line breaks.
  const reason = error.replace(/\s+/g, " ").trim();
  if (certificate === undefined) {
    return REFUSAL.test(reason)
      ? `${reason}; it probably requires a certificate, so set DISTRIC_TLS_CERTIFICATE_FILE`
      : reason;
  }
  const { validFrom, validTo } = new X509Certificate(certificate);
  const [start, end] = [new Date(validFrom), new Date(validTo)];
  if (end.getTime() < Date.now()) {
    return `the worker's certificate expired at ${end.toISOString()}; renew it, and restart the worker`;
  }
  if (start.getTime() > Date.now()) {
    return `the worker's certificate is not valid before ${start.toISOString()}; check the clock of this machine`;
  }
  return REFUSAL.test(reason)
    ? `${reason}; it has probably refused the worker's certificate, and 'distric doctor' says why`
    : reason;
}
