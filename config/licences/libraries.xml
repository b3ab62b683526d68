<?xml version="1.0" encoding="UTF-8"?>
<!--
  The libraries that the jar and the optional packages may contain. See docs/internals/design/dependencies.md.

  licence      the other names of a licence in POMs
  library      Its licence needs the file texts/ID.txt. If a POM offers several licences, this is our choice.
    jars       its own jars, as GROUP or GROUP:ARTIFACT. The build copies their licence and notice files.
    inside     a jar that has a relocated, native or copied part of it, as GROUP:ARTIFACT
    copyright  a line that these jars lack
    file       a file in texts/ that these jars lack
  content      corrects the list of libraries that the files pom.properties in one version of a jar give
    embeds     a further library, as GROUP:ARTIFACT:VERSION
    dropped    a library that verticles/pom.xml leaves out, as GROUP:ARTIFACT
-->
<libraries>
  <licence id="Apache-2.0">
    <name>Apache 2.0</name>
    <name>Apache License 2.0</name>
    <name>Apache License, Version 2.0</name>
    <name>The Apache License, Version 2.0</name>
    <name>The Apache Software License, Version 2.0</name>
    <name>The Apache Software License, version 2.0</name>
  </licence>
  <licence id="BSD-2-Clause">
    <name>BSD 2-Clause "Simplified" License</name>
    <name>BSD 2-Clause License</name>
  </licence>
  <licence id="BSD-3-Clause">
    <name>Go License</name>
  </licence>
  <licence id="EPL-2.0">
    <name>Eclipse Public License, Version 2.0</name>
  </licence>
  <licence id="MIT">
    <name>Bouncy Castle Licence</name>
    <name>The MIT License</name>
  </licence>

  <content jar="com.hazelcast:hazelcast:5.3.8">
    <embeds>org.jctools:jctools-core:4.0.1</embeds>
    <embeds>org.objenesis:objenesis:3.3</embeds>
  </content>
  <content jar="io.prometheus:prometheus-metrics-exposition-formats:1.10.0">
    <embeds>com.google.protobuf:protobuf-java:4.36.2</embeds>
  </content>
  <content jar="org.apache.ratis:ratis-thirdparty-misc:1.1.0">
    <embeds>com.google.protobuf:protobuf-java:3.25.9</embeds>
    <embeds>com.google.protobuf:protobuf-java-util:3.25.9</embeds>
    <embeds>io.grpc:grpc-api:1.82.1</embeds>
    <embeds>io.grpc:grpc-context:1.82.1</embeds>
    <embeds>io.grpc:grpc-core:1.82.1</embeds>
    <embeds>io.grpc:grpc-netty:1.82.1</embeds>
    <embeds>io.grpc:grpc-protobuf:1.82.1</embeds>
    <embeds>io.grpc:grpc-protobuf-lite:1.82.1</embeds>
    <embeds>io.grpc:grpc-stub:1.82.1</embeds>
    <embeds>io.grpc:grpc-util:1.82.1</embeds>
    <embeds>io.perfmark:perfmark-api:0.27.0</embeds>
    <embeds>org.jspecify:jspecify:1.0.0</embeds>
    <dropped>io.netty:netty-resolver-dns-native-macos</dropped>
    <dropped>io.netty:netty-tcnative-boringssl-static</dropped>
    <dropped>io.netty:netty-transport-native-kqueue</dropped>
  </content>

  <library name="Android annotations" licence="Apache-2.0" source="https://source.android.com">
    <inside>org.apache.ratis:ratis-thirdparty-misc</inside>
  </library>
  <library name="ANTLR" licence="BSD-3-Clause" source="https://github.com/antlr/antlr4">
    <jars>org.antlr</jars>
    <copyright>Copyright (c) 2012-2022 The ANTLR Project. All rights reserved.</copyright>
  </library>
  <library name="Apache Commons Net" licence="Apache-2.0" source="https://github.com/apache/commons-net">
    <inside>org.apache.kafka:kafka-clients</inside>
  </library>
  <library name="Apache Kafka" licence="Apache-2.0" source="https://github.com/apache/kafka">
    <jars>org.apache.kafka</jars>
  </library>
  <library name="Apache Ratis" licence="Apache-2.0" source="https://github.com/apache/ratis">
    <jars>org.apache.ratis</jars>
  </library>
  <library name="ASM" licence="BSD-3-Clause" source="https://asm.ow2.io">
    <inside>org.mvel:mvel2</inside>
    <copyright>Copyright (c) 2000-2011 INRIA, France Telecom. All rights reserved.</copyright>
  </library>
  <library name="AWS SDK for Java" licence="Apache-2.0" source="https://github.com/aws/aws-sdk-java-v2">
    <jars>software.amazon.awssdk</jars>
  </library>
  <library name="Bitshuffle" licence="MIT" source="https://github.com/kiyo-masui/bitshuffle">
    <inside>org.xerial.snappy:snappy-java</inside>
    <copyright>Copyright (c) 2014 Kiyoshi Masui (kiyo@physics.ubc.ca)</copyright>
  </library>
  <library name="Bouncy Castle" licence="MIT" source="https://github.com/bcgit/bc-java">
    <jars>org.bouncycastle</jars>
  </library>
  <library name="bzip2" licence="bzip2-1.0.6" source="https://sourceware.org/bzip2">
    <inside>org.rocksdb:rocksdbjni</inside>
  </library>
  <library name="Checker Framework annotations" licence="MIT" source="https://github.com/typetools/checker-framework">
    <jars>org.checkerframework</jars>
  </library>
  <library name="ClassGraph" licence="MIT" source="https://github.com/classgraph/classgraph">
    <inside>com.hazelcast:hazelcast</inside>
    <copyright>Copyright (c) 2019 Luke Hutchison</copyright>
  </library>
  <library name="Dropwizard Metrics" licence="Apache-2.0" source="https://github.com/dropwizard/metrics">
    <inside>org.apache.ratis:ratis-thirdparty-misc</inside>
    <copyright>Copyright 2010-2013 Coda Hale and Yammer, Inc., 2014-2020 Dropwizard Team</copyright>
  </library>
  <library name="Eclipse LSP4J" licence="EPL-2.0" source="https://github.com/eclipse-lsp4j/lsp4j">
    <jars>org.eclipse.lsp4j</jars>
  </library>
  <library name="Eclipse Vert.x" licence="Apache-2.0" source="https://github.com/eclipse-vertx">
    <jars>io.vertx</jars>
  </library>
  <library name="Error Prone annotations" licence="Apache-2.0" source="https://github.com/google/error-prone">
    <jars>com.google.errorprone</jars>
  </library>
  <library name="everit JSON Schema" licence="Apache-2.0" source="https://github.com/everit-org/json-schema">
    <inside>com.hazelcast:hazelcast</inside>
  </library>
  <library name="FastDoubleParser" licence="MIT" source="https://github.com/wrandelshofer/FastDoubleParser">
    <inside>com.fasterxml.jackson.core:jackson-core</inside>
    <inside>com.hazelcast:hazelcast</inside>
    <inside>software.amazon.awssdk:third-party-jackson-core</inside>
  </library>
  <library name="gRPC" licence="Apache-2.0" source="https://github.com/grpc/grpc-java">
    <inside>org.apache.ratis:ratis-thirdparty-misc</inside>
    <copyright>Copyright 2014 The gRPC Authors</copyright>
  </library>
  <library name="Gson" licence="Apache-2.0" source="https://github.com/google/gson">
    <jars>com.google.code.gson</jars>
    <inside>org.apache.ratis:ratis-thirdparty-misc</inside>
    <copyright>Copyright 2008 Google Inc.</copyright>
  </library>
  <library name="Guava" licence="Apache-2.0" source="https://github.com/google/guava">
    <jars>com.google.guava</jars>
    <inside>org.apache.ratis:ratis-thirdparty-misc</inside>
  </library>
  <library name="Hazelcast" licence="Apache-2.0" source="https://github.com/hazelcast/hazelcast">
    <jars>com.hazelcast</jars>
  </library>
  <library name="HdrHistogram" licence="BSD-2-Clause" source="https://github.com/HdrHistogram/HdrHistogram">
    <jars>org.hdrhistogram</jars>
  </library>
  <library name="HikariCP" licence="Apache-2.0" source="https://github.com/brettwooldridge/HikariCP">
    <jars>com.zaxxer</jars>
    <inside>com.hazelcast:hazelcast</inside>
  </library>
  <library name="HPACK of Hyper and nghttp2" licence="MIT" source="https://github.com/netty/netty">
    <inside>io.netty:netty-codec-http2</inside>
    <inside>org.apache.ratis:ratis-thirdparty-misc</inside>
    <copyright>Copyright (c) 2014 Cory Benfield</copyright>
    <copyright>Copyright (c) 2012, 2014, 2015, 2016 Tatsuhiro Tsujikawa</copyright>
    <copyright>Copyright (c) 2012, 2014, 2015, 2016 nghttp2 contributors</copyright>
  </library>
  <library name="J2ObjC annotations" licence="Apache-2.0" source="https://github.com/google/j2objc">
    <jars>com.google.j2objc</jars>
  </library>
  <library name="Jackson" licence="Apache-2.0" source="https://github.com/FasterXML/jackson">
    <jars>com.fasterxml.jackson.core</jars>
    <jars>com.fasterxml.jackson.dataformat</jars>
    <inside>com.hazelcast:hazelcast</inside>
    <inside>software.amazon.awssdk:third-party-jackson-core</inside>
  </library>
  <library name="jbzip2 and jfastlz" licence="MIT" source="https://github.com/netty/netty">
    <inside>io.netty:netty-codec-compression</inside>
    <inside>org.apache.ratis:ratis-thirdparty-misc</inside>
    <copyright>Copyright (c) 2010-2011 Matthew J. Francis and Contributors of the jbzip2 Project</copyright>
    <copyright>Copyright (c) 2009 William Kinney</copyright>
  </library>
  <library name="JCIP annotations" licence="CC-BY-2.5" source="https://jcip.net">
    <inside>com.google.code.findbugs:jsr305</inside>
    <copyright>Copyright (c) 2005 Brian Goetz</copyright>
  </library>
  <library name="JCTools" licence="Apache-2.0" source="https://github.com/JCTools/JCTools">
    <inside>io.netty:netty-common</inside>
    <inside>io.opentelemetry:opentelemetry-sdk-trace</inside>
    <inside>com.hazelcast:hazelcast</inside>
    <inside>org.apache.ratis:ratis-thirdparty-misc</inside>
  </library>
  <library name="jose4j" licence="Apache-2.0" source="https://bitbucket.org/b_c/jose4j">
    <jars>org.bitbucket.b_c</jars>
  </library>
  <library name="JSON-java" licence="Public-Domain" source="https://github.com/stleary/JSON-java">
    <inside>com.hazelcast:hazelcast</inside>
  </library>
  <library name="JSpecify" licence="Apache-2.0" source="https://github.com/jspecify/jspecify">
    <jars>org.jspecify</jars>
    <inside>org.apache.ratis:ratis-thirdparty-misc</inside>
  </library>
  <library name="JSR 305 annotations of FindBugs" licence="Apache-2.0" source="https://findbugs.sourceforge.net">
    <jars>com.google.code.findbugs</jars>
  </library>
  <library name="JSR 305 reference implementation" licence="BSD-3-Clause" source="https://code.google.com/archive/p/jsr-305">
    <inside>com.google.code.findbugs:jsr305</inside>
    <copyright>Copyright (c) 2007-2009, JSR305 expert group. All rights reserved.</copyright>
  </library>
  <library name="LevelDB" licence="BSD-3-Clause" source="https://github.com/google/leveldb">
    <inside>org.rocksdb:rocksdbjni</inside>
    <copyright>Copyright (c) 2011 The LevelDB Authors. All rights reserved.</copyright>
  </library>
  <library name="libdivsufsort" licence="MIT" source="https://github.com/y-256/libdivsufsort">
    <inside>io.netty:netty-codec-compression</inside>
    <inside>org.apache.ratis:ratis-thirdparty-misc</inside>
    <inside>org.rocksdb:rocksdbjni</inside>
    <inside>com.github.luben:zstd-jni</inside>
    <copyright>Copyright (c) 2003-2008 Yuta Mori All Rights Reserved.</copyright>
  </library>
  <library name="Logback" licence="EPL-2.0" source="https://github.com/qos-ch/logback">
    <jars>ch.qos.logback</jars>
    <copyright>Copyright (C) 1999-2026, QOS.ch. All rights reserved.</copyright>
  </library>
  <library name="LZ4 and xxHash" licence="BSD-2-Clause" source="https://github.com/lz4/lz4">
    <inside>at.yawk.lz4:lz4-java</inside>
    <inside>org.rocksdb:rocksdbjni</inside>
    <copyright>Copyright (c) 2011-2020, Yann Collet. All rights reserved.</copyright>
    <copyright>Copyright (C) 2012-2016, Yann Collet</copyright>
  </library>
  <library name="lz4-java" licence="Apache-2.0" source="https://github.com/yawkat/lz4-java">
    <jars>at.yawk.lz4</jars>
  </library>
  <library name="Micrometer" licence="Apache-2.0" source="https://github.com/micrometer-metrics/micrometer">
    <jars>io.micrometer</jars>
  </library>
  <library name="minimal-json" licence="MIT" source="https://github.com/ralfstx/minimal-json">
    <inside>com.hazelcast:hazelcast</inside>
    <copyright>Copyright (c) 2013, 2014 EclipseSource</copyright>
  </library>
  <library name="MVEL" licence="Apache-2.0" source="https://github.com/mvel/mvel">
    <jars>org.mvel</jars>
  </library>
  <library name="Netty" licence="Apache-2.0" source="https://github.com/netty/netty">
    <jars>io.netty</jars>
    <inside>io.netty:netty-transport-native-epoll</inside>
    <inside>org.apache.ratis:ratis-thirdparty-misc</inside>
    <file>netty.NOTICE</file>
    <file>harmony.NOTICE</file>
  </library>
  <library name="Objenesis" licence="Apache-2.0" source="https://github.com/easymock/objenesis">
    <inside>com.hazelcast:hazelcast</inside>
  </library>
  <library name="OnGres SCRAM and Stringprep" licence="BSD-2-Clause" source="https://github.com/ongres">
    <jars>com.ongres.scram</jars>
    <jars>com.ongres.stringprep</jars>
    <inside>org.postgresql:postgresql</inside>
  </library>
  <library name="OpenTelemetry" licence="Apache-2.0" source="https://github.com/open-telemetry">
    <jars>io.opentelemetry</jars>
    <inside>org.apache.kafka:kafka-clients</inside>
    <copyright>Copyright The OpenTelemetry Authors</copyright>
  </library>
  <library name="PerconaFT" licence="Apache-2.0" source="https://github.com/facebook/rocksdb">
    <inside>org.rocksdb:rocksdbjni</inside>
    <copyright>Copyright (c) 2006, 2015, Percona and/or its affiliates. All rights reserved.</copyright>
  </library>
  <library name="PerfMark" licence="Apache-2.0" source="https://github.com/perfmark/perfmark">
    <inside>org.apache.ratis:ratis-thirdparty-misc</inside>
    <copyright>Copyright 2019 Google LLC</copyright>
  </library>
  <library name="picocli" licence="Apache-2.0" source="https://github.com/remkop/picocli">
    <jars>info.picocli</jars>
  </library>
  <library name="PostgreSQL JDBC Driver" licence="BSD-2-Clause" source="https://github.com/pgjdbc/pgjdbc">
    <jars>org.postgresql</jars>
  </library>
  <library name="Prometheus Java client" licence="Apache-2.0" source="https://github.com/prometheus/client_java">
    <jars>io.prometheus</jars>
  </library>
  <library name="Protocol Buffers" licence="BSD-3-Clause" source="https://github.com/protocolbuffers/protobuf">
    <jars>com.google.protobuf</jars>
    <inside>io.prometheus:prometheus-metrics-exposition-formats</inside>
    <inside>org.apache.kafka:kafka-clients</inside>
    <inside>org.apache.ratis:ratis-thirdparty-misc</inside>
    <copyright>Copyright 2008 Google Inc. All rights reserved.</copyright>
  </library>
  <library name="Public Suffix List" licence="MPL-2.0" source="https://github.com/publicsuffix/list">
    <inside>com.google.guava:guava</inside>
    <inside>org.apache.ratis:ratis-thirdparty-misc</inside>
  </library>
  <library name="RE2/J" licence="BSD-3-Clause" source="https://github.com/google/re2j">
    <jars>com.google.re2j</jars>
    <copyright>Copyright (c) 2009 The Go Authors. All rights reserved.</copyright>
  </library>
  <library name="Reactive Streams" licence="MIT-0" source="https://github.com/reactive-streams/reactive-streams-jvm">
    <jars>org.reactivestreams</jars>
  </library>
  <library name="RocksDB" licence="Apache-2.0" source="https://github.com/facebook/rocksdb">
    <jars>org.rocksdb</jars>
    <copyright>Copyright (c) 2011-present, Facebook, Inc. All rights reserved.</copyright>
  </library>
  <library name="SLF4J" licence="MIT" source="https://github.com/qos-ch/slf4j">
    <jars>org.slf4j</jars>
    <inside>io.netty:netty-common</inside>
    <inside>io.micrometer:micrometer-commons</inside>
    <inside>org.apache.ratis:ratis-thirdparty-misc</inside>
  </library>
  <library name="SnakeYAML Engine" licence="Apache-2.0" source="https://bitbucket.org/snakeyaml/snakeyaml-engine">
    <jars>org.snakeyaml</jars>
    <inside>com.hazelcast:hazelcast</inside>
  </library>
  <library name="Snappy" licence="BSD-3-Clause" source="https://github.com/google/snappy">
    <inside>org.rocksdb:rocksdbjni</inside>
    <inside>org.xerial.snappy:snappy-java</inside>
    <copyright>Copyright 2011, Google Inc. All rights reserved.</copyright>
  </library>
  <library name="snappy-java" licence="Apache-2.0" source="https://github.com/xerial/snappy-java">
    <jars>org.xerial.snappy</jars>
    <file>snappy-java.NOTICE</file>
  </library>
  <library name="Tink" licence="Apache-2.0" source="https://github.com/tink-crypto/tink-java">
    <jars>com.google.crypto.tink</jars>
  </library>
  <library name="UTF-8 decoder" licence="MIT" source="https://github.com/netty/netty">
    <inside>io.netty:netty-codec-http</inside>
    <inside>org.apache.ratis:ratis-thirdparty-misc</inside>
    <copyright>Copyright (c) 2008-2009 Bjoern Hoehrmann &lt;bjoern@hoehrmann.de&gt;</copyright>
  </library>
  <library name="weak-lock-free" licence="Apache-2.0" source="https://github.com/raphw/weak-lock-free">
    <inside>io.opentelemetry:opentelemetry-context</inside>
  </library>
  <library name="Webbit" licence="BSD-3-Clause" source="https://github.com/joewalnes/webbit">
    <inside>io.netty:netty-codec-http</inside>
    <inside>org.apache.ratis:ratis-thirdparty-misc</inside>
    <copyright>Copyright (c) 2011, Joe Walnes, Aslak Hellesøy and contributors. All rights reserved.</copyright>
  </library>
  <library name="zlib" licence="Zlib" source="https://github.com/madler/zlib">
    <inside>org.rocksdb:rocksdbjni</inside>
    <copyright>Copyright (C) 1995-2026 Jean-loup Gailly and Mark Adler</copyright>
  </library>
  <library name="Zstandard" licence="BSD-3-Clause" source="https://github.com/facebook/zstd">
    <inside>org.rocksdb:rocksdbjni</inside>
    <inside>com.github.luben:zstd-jni</inside>
    <copyright>Copyright (c) Meta Platforms, Inc. and affiliates. All rights reserved.</copyright>
    <copyright>Copyright (c) Yann Collet - Meta Platforms, Inc</copyright>
    <copyright>Copyright (c) 2016 Tino Reichardt. All rights reserved.</copyright>
  </library>
  <library name="zstd-jni" licence="BSD-2-Clause" source="https://github.com/luben/zstd-jni">
    <jars>com.github.luben</jars>
    <copyright>Copyright (c) 2015-present, Luben Karavelov. All rights reserved.</copyright>
  </library>
</libraries>
