// Serves kept pages when there is no network. Under /my it keeps those that a borrower sees. Under /office it keeps
// none itself: sheets.js does that for collection sheets. Each person has caches of their own. growr.js makes a
// borrower's, and deletes everybody else's.
'use strict'
var DEADLINE_MS = 3000
// While this cache exists, somebody has signed in and no page has said who, so no kept page is shown.
var NEWCOMER = 'newcomer'
var root = new URL('./', self.location).href
var sheets = root + 'office/sheets/'
var lastForm, overtaken, replacement

self.addEventListener('install', function () { self.skipWaiting() })
self.addEventListener('activate', function (event) { event.waitUntil(self.clients.claim()) })

self.addEventListener('fetch', function (event) {
  var request = event.request
  if (request.mode === 'navigate') return navigate(event)
  // The address of a file changes with its content.
  if (request.method !== 'GET' || !/\.(css|js|svg)\?/.test(request.url)) return
  event.respondWith(caches.match(request.url, { ignoreVary: true }).then(function (kept) {
    return kept || loadFile(event)
  }))
})

// A copy asks for the answer that it has overtaken. It is told when to reload, and then gets that answer at once.
self.addEventListener('message', function (event) {
  var late = overtaken
  if (!late || late.key !== keyOf(event.source.url)) return
  event.waitUntil(late.loaded.then(function (answer) {
    if (late !== overtaken || answer.status >= 502) return
    replacement = { key: late.key, answer: answer }
    event.source.postMessage('arrived')
  }))
})

function navigate (event) {
  var request = event.request
  var key = keyOf(request.url)
  var portal = key.slice(root.length).split(/[/?]/)[0]
  var form = lastForm
  var arrived = replacement
  lastForm = request.method !== 'GET' && key
  overtaken = replacement = null
  if (request.method !== 'GET') return send(event, key, portal)
  if (portal !== 'my' && portal !== 'office') return
  // growr.js keeps this page from signing out until the node has ended the session.
  event.respondWith(caches.match('signed-out').then(function (locked) {
    if (locked) return locked
    return arrived && arrived.key === key ? arrived.answer : page(event, key, portal, form)
  }))
}

// The query belongs to the address: it can name an amount or a language.
function keyOf (url) { return url.split('#')[0].replace(/\/office\/sheets$/, '$&/') }

function send (event, key, portal) {
  // Some browsers lose a file that passes through a worker.
  if (/^multipart/.test(event.request.headers.get('Content-Type'))) return
  if (portal === 'my') return event.respondWith(sendOwnForm(event.request, key))
  if (!/^(office|invest|node|me)$/.test(portal)) event.respondWith(signIn(event.request))
}

function sendOwnForm (request, key) {
  return fetch(request).catch(function (fault) {
    return Promise.all([find(key), find(root + 'my')]).then(function (kept) {
      if (!kept[0] && !kept[1]) throw fault
      return marked(kept[0] || kept[1], 'cut')
    })
  })
}

// Any form outside the portals may sign somebody in.
function signIn (request) {
  return cacheNames(/^growr/)
    .then(function (names) { return Promise.all(names.map(function (name) { return caches.delete(name) })) })
    .then(function () { return fetch(request) })
    .then(function (answer) { return caches.open(NEWCOMER).then(function () { return answer }) })
}

function page (event, key, portal, form) {
  var isBorrowers = portal === 'my'
  var swept = sweep()
  var isAnswered = false
  var loaded = fetch(event.request).then(function (answer) {
    isAnswered = true
    return answer
  })
  // An event that a copy has answered can no longer be prolonged.
  event.waitUntil(loaded.then(function (answer) {
    if (!isBorrowers || answer.status >= 502) return
    return Promise.all([isWhole(answer) && keep(key, answer.clone()), form && form !== key && renew(form)])
  }))
  function copy (why) {
    return swept.then(function () { return find(key) }).then(function (kept) { return kept && marked(kept, why) })
  }
  var answered = loaded.then(function (answer) {
    return answer.status < 502 ? answer : copy('down').then(function (kept) { return kept || answer })
  }, function (fault) {
    return copy('away').then(function (kept) { return kept || elsewhere(portal, fault) })
  })
  var late = new Promise(function (resolve) {
    // What a form has done must be seen, however slow the network is.
    if (form) return
    setTimeout(function () {
      copy('slow').then(function (kept) {
        if (!kept || isAnswered) return
        if (isBorrowers) overtaken = { key: key, loaded: loaded }
        resolve(kept)
      })
    }, DEADLINE_MS)
  })
  event.waitUntil(swept)
  return Promise.race([answered, late])
}

function isWhole (answer) { return answer.ok && !answer.redirected }

// A page that arrives after its person has gone finds no cache, and is not kept.
function keep (key, answer) {
  return answer.clone().text().then(function (text) {
    var owner = /<html lang="([^"]+)"[\s\S]*?data-person="([^"]+)"/.exec(text)
    return owner && put('growr/' + owner[2] + '/' + owner[1], key, answer)
  })
}

function loadFile (event) {
  return fetch(event.request).then(function (answer) {
    if (!isWhole(answer)) return answer
    var copy = answer.clone()
    event.waitUntil(cacheNames(/^growr\//).then(function (names) {
      return names[0] && put(names[0], event.request.url, copy)
    }))
    return answer
  })
}

function put (name, key, answer) {
  return caches.has(name).then(function (exists) {
    return exists && caches.open(name).then(function (cache) { return cache.put(key, answer) })
  })
}

// The form in a kept page works only once.
function renew (key) {
  if (key.indexOf(root + 'my') !== 0) return
  return fetch(key, { credentials: 'same-origin' }).then(function (answer) {
    if (isWhole(answer)) return keep(key, answer)
    return eachCache(/^growr/, function (cache) { return cache.delete(key) })
  })
}

function find (key) {
  return caches.has(NEWCOMER).then(function (isOwnerUnknown) {
    return isOwnerUnknown ? undefined : caches.match(key, { ignoreVary: true })
  })
}

// Without a network, every other page of the office leads to the sheets on this phone.
function elsewhere (portal, fault) {
  return find(sheets).then(function (list) {
    if (!list || portal !== 'office') throw fault
    return Response.redirect(sheets)
  })
}

function cacheNames (pattern) {
  return caches.keys().then(function (names) { return names.filter(function (name) { return pattern.test(name) }) })
}

function eachCache (pattern, change) {
  return cacheNames(pattern).then(function (names) {
    return Promise.all(names.map(function (name) { return caches.open(name).then(change) }))
  })
}

// Sheets have the names of borrowers, so each has a last moment.
function sweep () { return eachCache(/^sheets\//, sweepOne) }

function sweepOne (cache) {
  return cache.keys().then(function (requests) {
    return Promise.all(requests.map(function (request) {
      return cache.match(request).then(function (kept) {
        return kept && Date.now() > Number(kept.headers.get('Kept-Until')) && cache.delete(request)
      })
    }))
  })
}

// An old amount must not look like today's.
function marked (page, why) {
  return page.text().then(function (text) {
    var headers = { 'Content-Type': 'text/html; charset=utf-8', 'Cache-Control': 'no-store' }
    headers['Content-Security-Policy'] = page.headers.get('Content-Security-Policy')
    text = text.replace('offline" hidden', 'offline"').replace('why="' + why + '" hidden', 'why="' + why + '"')
    return new Response(text.replace(/<p class="notice done".*?<\/p>/, ''), { headers: headers })
  })
}
