package io.distric.verticle.cli.hosts;

import io.distric.security.WorkerCertificates;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Date;
import java.util.HexFormat;
import java.util.Locale;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1Encoding;
import org.bouncycastle.asn1.ASN1Integer;
import org.bouncycastle.asn1.DERBitString;
import org.bouncycastle.asn1.DERSequence;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x509.TBSCertificate;
import org.bouncycastle.asn1.x509.Time;
import org.bouncycastle.asn1.x509.V3TBSCertificateGenerator;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;

/**
 * The certificate authority of a cluster. Bouncy Castle encodes the certificates, and the JDK
 * creates the keys and the signatures.
 */
record Authority(X509Certificate certificate, PrivateKey key) {

  static final int DAYS = 3650;

  private static final String SIGNATURE = "SHA256withECDSA";
  private static final int SERIAL_BITS = 127;
  private static final int KEY_ID_BYTES = 20;
  private static final int NAME_ID_BYTES = 4;
  private static final SecureRandom RANDOM = new SecureRandom();

  static Authority create(Instant now) throws GeneralSecurityException, IOException {
    KeyPair keys = newKeys();
    // A client can trust several clusters, and some find an authority only by its name.
    String id = HexFormat.of().formatHex(keyId(keys.getPublic()), 0, NAME_ID_BYTES);
    X500Name name = new X500Name("O=DistriC,CN=" + WorkerCertificates.OWN_AUTHORITY + id);
    ExtensionsGenerator extensions = new ExtensionsGenerator();
    extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
    extensions.addExtension(
        Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
    V3TBSCertificateGenerator content =
        content(keys.getPublic(), extensions, now, now.plus(Duration.ofDays(DAYS)));
    content.setSubject(name);
    content.setIssuer(name);
    return new Authority(sign(content, keys.getPrivate()), keys.getPrivate());
  }

  static KeyPair newKeys() throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
    generator.initialize(new ECGenParameterSpec("secp256r1"));
    return generator.generateKeyPair();
  }

  /** Creates the certificate of a host. It ends with that of the authority at the latest. */
  X509Certificate issue(Host host, PublicKey hostKey, Instant now, Duration validity)
      throws GeneralSecurityException, IOException {
    return certify(host, hostKey, now, endOf(now, validity));
  }

  /**
   * Keeps the key and the beginning of a certificate, so that a revoked one stays revoked. That of
   * a coordinator cannot be revoked, and begins anew, because some browsers refuse long periods.
   */
  X509Certificate renew(Host host, X509Certificate old, Instant now, Duration validity)
      throws GeneralSecurityException, IOException {
    Instant issued = old.getNotBefore().toInstant().plus(WorkerCertificates.BACKDATED);
    return certify(
        host,
        old.getPublicKey(),
        !host.isCoordinator() && issued.isBefore(now) ? issued : now,
        endOf(now, validity));
  }

  private X509Certificate certify(Host host, PublicKey hostKey, Instant issued, Instant end)
      throws GeneralSecurityException, IOException {
    ExtensionsGenerator extensions = new ExtensionsGenerator();
    extensions.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
    extensions.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
    KeyPurposeId[] purposes = {KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth};
    extensions.addExtension(
        Extension.extendedKeyUsage,
        false,
        host.agent() == null
            ? new ExtendedKeyUsage(purposes)
            : new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth));
    GeneralName address =
        new GeneralName(
            host.isAddress() ? GeneralName.iPAddress : GeneralName.dNSName, host.name());
    GeneralName uri = new GeneralName(GeneralName.uniformResourceIdentifier, host.uri());
    // With a host name, an agent could pass for a worker without limits.
    GeneralName[] names =
        host.agent() == null ? new GeneralName[] {address, uri} : new GeneralName[] {uri};
    extensions.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
    extensions.addExtension(
        Extension.authorityKeyIdentifier,
        false,
        new AuthorityKeyIdentifier(keyId(certificate.getPublicKey())));
    V3TBSCertificateGenerator content = content(hostKey, extensions, issued, end);
    content.setSubject(new X500Name("O=DistriC,CN=" + host.name()));
    content.setIssuer(X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded()));
    return sign(content, key);
  }

  /** Returns when a certificate of a host ends. */
  Instant endOf(Instant now, Duration validity) {
    Instant wanted = now.plus(validity).truncatedTo(ChronoUnit.SECONDS);
    return wanted.isBefore(end()) ? wanted : end();
  }

  /** Whether the key belongs to the certificate. */
  boolean hasItsKey() throws GeneralSecurityException {
    Signature signature = Signature.getInstance(SIGNATURE);
    signature.initSign(key);
    byte[] signed = signature.sign();
    try {
      signature.initVerify(certificate.getPublicKey());
    } catch (InvalidKeyException otherAlgorithm) {
      return false;
    }
    return signature.verify(signed);
  }

  boolean hasSigned(X509Certificate other) {
    try {
      other.verify(certificate.getPublicKey());
      return true;
    } catch (GeneralSecurityException foreign) {
      return false;
    }
  }

  Instant end() {
    return certificate.getNotAfter().toInstant();
  }

  @Override
  public String toString() {
    return certificate.getSubjectX500Principal().getName();
  }

  private static V3TBSCertificateGenerator content(
      PublicKey subjectKey, ExtensionsGenerator extensions, Instant now, Instant end)
      throws GeneralSecurityException, IOException {
    extensions.addExtension(
        Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(keyId(subjectKey)));
    V3TBSCertificateGenerator content = new V3TBSCertificateGenerator();
    content.setSerialNumber(new ASN1Integer(new BigInteger(SERIAL_BITS, RANDOM).setBit(0)));
    content.setSignature(new AlgorithmIdentifier(X9ObjectIdentifiers.ecdsa_with_SHA256));
    content.setStartDate(new Time(Date.from(now.minus(WorkerCertificates.BACKDATED)), Locale.US));
    content.setEndDate(new Time(Date.from(end), Locale.US));
    content.setSubjectPublicKeyInfo(SubjectPublicKeyInfo.getInstance(subjectKey.getEncoded()));
    content.setExtensions(extensions.generate());
    return content;
  }

  private static X509Certificate sign(V3TBSCertificateGenerator content, PrivateKey signer)
      throws GeneralSecurityException, IOException {
    TBSCertificate unsigned = content.generateTBSCertificate();
    Signature signature = Signature.getInstance(SIGNATURE);
    signature.initSign(signer);
    signature.update(unsigned.getEncoded(ASN1Encoding.DER));
    ASN1Encodable[] parts = {unsigned, unsigned.getSignature(), new DERBitString(signature.sign())};
    byte[] signed = new DERSequence(parts).getEncoded(ASN1Encoding.DER);
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(new ByteArrayInputStream(signed));
  }

  private static byte[] keyId(PublicKey key) throws GeneralSecurityException {
    byte[] digest = MessageDigest.getInstance("SHA-256").digest(key.getEncoded());
    return Arrays.copyOf(digest, KEY_ID_BYTES);
  }
}
