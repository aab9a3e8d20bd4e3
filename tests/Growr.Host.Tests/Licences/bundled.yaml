# What the manifests of packages do not show, by the package or embedded resource that contains it.

# Native libraries. Each key has a version, because a new build may link other code: look with readelf -d and strings.
RocksDB 11.12.0.7641:
  - name: RocksDB
    licence: Apache-2.0
    notice: Copyright (c) 2011-present, Facebook, Inc. All rights reserved.
  - name: LevelDB
    licence: BSD-3-Clause
    notice: Copyright (c) 2011 The LevelDB Authors. All rights reserved.
  - name: PerconaFT
    licence: Apache-2.0
    notice: Copyright (c) 2006, 2015, Percona and/or its affiliates. All rights reserved.
  - name: xxHash
    licence: BSD-2-Clause
    notice: Copyright (C) 2012-2014, Yann Collet.
  - name: Snappy
    licence: BSD-3-Clause
    notice: Copyright (c) 2011, Google Inc. All rights reserved.
  - name: LZ4
    licence: BSD-2-Clause
    notice: Copyright 2011-2020, Yann Collet.
  - name: Zstandard
    licence: BSD-3-Clause
    notice: Copyright (c) 2016-2022, Meta Platforms, Inc. and affiliates. All rights reserved.
  - name: zlib
    licence: Zlib
    notice: Copyright 1995-2026 Jean-loup Gailly and Mark Adler
  - name: bzip2
    licence: bzip2-1.0.6
    notice: Copyright 1996-2010 Julian R Seward
  - name: libstdc++, on Linux (GPL-3.0-or-later with the GCC Runtime Library Exception)
    licence: GCC-exception-3.1
    notice: Copyright (C) Free Software Foundation, Inc.
SQLitePCLRaw.lib.e_sqlite3 2.1.13:
  - name: SQLite
    licence: blessing
    notice: SQLite is in the public domain.
libsodium 1.0.22:
  - name: libsodium
    licence: ISC
    notice: Copyright (c) 2013-2026 Frank Denis
LightningDB 0.23.0:
  - name: LMDB
    licence: OLDAP-2.8
    notice: |-
      Copyright 2011-2021 Howard Chu, Symas Corp. All rights reserved.
      Copyright 2000-2026 The OpenLDAP Foundation.
      Portions Copyright 2001-2026 Howard Chu, Symas Corp.
  - name: btree.c
    licence: ISC
    notice: Copyright (c) 2009, 2010 Martin Hedenfalk <martin@bzero.se>
SkiaSharp.NativeAssets.* 4.157.0:
  - name: Skia
    licence: BSD-3-Clause
    notice: |-
      Copyright (c) 2011 Google Inc. All rights reserved.
      The notices of its codecs and other libraries are in part 4, under these packages.
      This software is based in part on the work of the Independent JPEG Group and of the FreeType Team.
  - name: Wuffs
    licence: Apache-2.0
    notice: Copyright 2017 The Wuffs Authors.
  - name: Vulkan Memory Allocator
    licence: MIT
    notice: Copyright (c) Advanced Micro Devices, Inc. All rights reserved.
the launcher, and in a self-contained folder:
  - name: .NET and ASP.NET Core
    licence: MIT
    notice: |-
      Copyright (c) .NET Foundation and Contributors
      Their third-party notices are in part 4, under Microsoft's packages.

# Code and data that managed packages have taken in, and copyright lines that their manifests lack.
ADRaffy.ENSNormalize:
  - name: ENSNormalize
    licence: MIT
    notice: Copyright (c) Andrew Raffensperger
ADRaffy.ENSNormalize, AnyAscii and SixLabors.Fonts:
  - name: Unicode data
    licence: Unicode-3.0
    notice: Copyright © 1991-2024 Unicode, Inc. All rights reserved.
Akka:
  - name: Akka
    licence: Apache-2.0
    notice: Copyright (C) Lightbend Inc.
AnyAscii:
  - name: AnyAscii
    licence: ISC
    notice: Copyright (c) 2020, Hunter WB <hunterwb.com>
AWSSDK.*:
  - name: AWS SDK for .NET
    licence: Apache-2.0
    notice: |-
      Copyright Amazon.com, Inc. or its affiliates. All Rights Reserved.
      Its MD5 code is Copyright (c) Microsoft Corporation. All rights reserved.
  - name: CRC32 checks
    licence: vbAccelerator-1.0
    notice: |-
      Copyright (c) 2002 vbAccelerator.com
      This product includes software developed by vbAccelerator (http://vbaccelerator.com/).
DotNetty.*:
  - name: Netty
    licence: Apache-2.0
    notice: Copyright 2014 The Netty Project
ExcelDataReader:
  - name: ExcelDataReader
    licence: MIT
    notice: Copyright (c) 2014 ExcelDataReader
ExcelNumberFormat:
  - name: ExcelNumberFormat
    licence: MIT
    notice: Copyright (c) 2017 andersnm
libphonenumber-csharp:
  - name: libphonenumber
    licence: Apache-2.0
    notice: Copyright (C) 2009 Google Inc.
NBitcoin and NBitcoin.Secp256k1:
  - name: Bouncy Castle
    licence: MIT
    notice: Copyright (c) Legion of the Bouncy Castle Inc.
  - name: libsecp256k1
    licence: MIT
    notice: Copyright (c) 2013 Pieter Wuille
QRCoder:
  - name: QRCoder
    licence: MIT
    notice: Copyright (c) 2013-2018 Raffael Herrmann
SQLitePCLRaw.core:
  - name: Code of MS Open Tech
    licence: Apache-2.0
    notice: Copyright © Microsoft Open Technologies, Inc. All Rights Reserved
ZstdSharp.Port:
  - name: Zstandard
    licence: BSD-3-Clause
    notice: Copyright (c) 2016-2022, Meta Platforms, Inc. and affiliates. All rights reserved.

# Embedded resources.
fonts/NotoSans*.ttf:
  - name: Noto Sans, reduced to a subset
    licence: OFL-1.1
    notice: Copyright 2010, 2012-2020 Google Inc. and Google LLC
fonts/DroidSansFallback.ttf:
  - name: Droid Sans Fallback, reduced to a subset
    licence: Apache-2.0
    notice: Digitized data copyright Google Corporation © 2006
# This is version 3.2.0, reduced by esbuild 0.28.2:
# echo "export { verifyAsync } from '@noble/ed25519'" | esbuild --bundle --minify --format=esm --legal-comments=inline
portals/ed25519.min.js:
  - name: "@noble/ed25519"
    licence: MIT
    notice: Copyright (c) 2019 Paul Miller (https://paulmillr.com)
graphiql/react*.min.js:
  - name: React and React DOM
    licence: MIT
    notice: Copyright (c) Facebook, Inc. and its affiliates.
graphiql/graphiql.min.css:
  - name: GraphiQL
    licence: MIT
    notice: Copyright (c) 2021 GraphQL Contributors
  - name: Roboto
    licence: Apache-2.0
    notice: Copyright 2011 Google Inc. All Rights Reserved.
  - name: Fira Code
    licence: OFL-1.1
    notice: Copyright 2014-2020 The Fira Code Project Authors (https://github.com/tonsky/FiraCode)
# These are the npm packages in the source map of GraphiQL 4.1.2.
graphiql/graphiql.min.js:
  - name: GraphiQL, codemirror-graphql, graphql-language-service
    licence: MIT
    notice: Copyright (c) 2021 GraphQL Contributors
  - name: "@floating-ui/*"
    licence: MIT
    notice: Copyright (c) 2021-present Floating UI contributors
  - name: "@headlessui/react"
    licence: MIT
    notice: Copyright (c) 2020 Tailwind Labs
  - name: "@n1ru4l/push-pull-async-iterable-iterator"
    licence: MIT
    notice: Copyright (c) 2020-present Laurin Quast (laurinquast@googlemail.com)
  - name: "@radix-ui/*"
    licence: MIT
    notice: Copyright (c) 2022 WorkOS
  - name: "@react-aria/*"
    licence: Apache-2.0
    notice: Copyright 2019 Adobe
  - name: "@tanstack/react-virtual, @tanstack/virtual-core"
    licence: MIT
    notice: Copyright (c) 2021-present Tanner Linsley
  - name: aria-hidden, react-remove-scroll, react-style-singleton, use-callback-ref, use-sidecar
    licence: MIT
    notice: Copyright (c) 2017 Anton Korzunov
  - name: clsx
    licence: MIT
    notice: Copyright (c) Luke Edwards <luke.edwards05@gmail.com> (lukeed.com)
  - name: codemirror
    licence: MIT
    notice: Copyright (C) 2017 by Marijn Haverbeke <marijn@haverbeke.berlin> and others
  - name: copy-to-clipboard
    licence: MIT
    notice: Copyright (c) 2017 sudodoki <smd.deluzion@gmail.com>
  - name: entities
    licence: BSD-2-Clause
    notice: Copyright (c) Felix Böhm
  - name: framer-motion
    licence: MIT
    notice: Copyright (c) 2018 Framer B.V.
  - name: get-nonce
    licence: MIT
    notice: Copyright (c) 2020 Anton Korzunov
  - name: get-value
    licence: MIT
    notice: Copyright (c) 2014-2018, Jon Schlinkert.
  - name: graphql
    licence: MIT
    notice: Copyright (c) GraphQL Contributors
  - name: graphql-ws
    licence: MIT
    notice: Copyright (c) 2020 Denis Badurina
  - name: is-plain-object, isobject
    licence: MIT
    notice: Copyright (c) 2014-2017, Jon Schlinkert.
  - name: is-primitive, set-value
    licence: MIT
    notice: Copyright (c) 2014-present, Jon Schlinkert.
  - name: linkify-it
    licence: MIT
    notice: Copyright (c) 2015 Vitaly Puzrin.
  - name: markdown-it
    licence: MIT
    notice: Copyright (c) 2014 Vitaly Puzrin, Alex Kocharin.
  - name: mdurl
    licence: MIT
    notice: |-
      Copyright (c) 2015 Vitaly Puzrin, Alex Kocharin.
      Copyright Joyent, Inc. and other Node contributors. All rights reserved.
  - name: meros
    licence: MIT
    notice: Copyright (c) Marais Rossouw <me@marais.dev>
  - name: motion-dom, motion-utils
    licence: MIT
    notice: Copyright (c) 2024 [Motion](https://motion.dev) B.V.
  - name: nullthrows
    licence: MIT
    notice: Copyright (c) 2016 Andres Suarez
  - name: punycode.js, uc.micro
    licence: MIT
    notice: Copyright Mathias Bynens <https://mathiasbynens.be/>
  - name: react-compiler-runtime, use-sync-external-store
    licence: MIT
    notice: Copyright (c) Meta Platforms, Inc. and affiliates.
  - name: react-remove-scroll-bar
    licence: MIT
    notice: Copyright (c) 2025 Anton Korzunov <thekashey@gmail.com>
  - name: toggle-selection
    licence: MIT
    notice: "Author: sudodoki <smd.deluzion@gmail.com>"
  - name: tslib
    licence: 0BSD
    notice: Copyright (c) Microsoft Corporation.
  - name: vscode-languageserver-types
    licence: MIT
    notice: Copyright (c) Microsoft Corporation
  - name: zustand
    licence: MIT
    notice: Copyright (c) 2019 Paul Henschel
