// Serves kept pages when there is no network. Under /my it keeps those that a borrower sees. Under /office it keeps
// none itself: sheets.js does that for collection sheets. growr.js deletes both when their person goes.
'use strict'
var DEADLINE_MS = 3000
var isOffice = /\/office$/.test(self.registration.scope)
var sheets = self.registration.scope + '/sheets/'
var lastForm

self.addEventListener('install', function () { self.skipWaiting() })
self.addEventListener('activate', function (event) { event.waitUntil(self.clients.claim()) })

self.addEventListener('fetch', function (event) {
  var request = event.request
  var isPage = request.mode === 'navigate'
  var form = lastForm
  if (isPage) lastForm = request.method !== 'GET' && keyOf(request)
  if (request.method !== 'GET') return
  // growr.js keeps this page from signing out until the node has ended the session.
  if (isPage) {
    return event.respondWith(find('signed-out').then(function (locked) { return locked || page(event, form) }))
  }
  // The address of a file changes with its content.
  if (!/\.(css|js|svg)\?/.test(request.url)) return
  event.respondWith(find(request.url).then(function (kept) { return kept || load(event, request.url) }))
})

// The query belongs to the address: it can name an amount or a language.
function keyOf (request) { return request.url.split('#')[0].replace(/\/office\/sheets$/, '$&/') }

function page (event, form) {
  var key = keyOf(event.request)
  var loaded = load(event, key)
  var found = sweep().then(function () { return find(key) })
  var answered = loaded.then(function (answer) {
    if (answer.status >= 502) return found.then(function (kept) { return kept ? marked(kept, 'down') : answer })
    if (form && form !== key && !isOffice) event.waitUntil(renew(form))
    return answer
  }, function (fault) {
    return found.then(function (kept) { return kept ? marked(kept, 'away') : elsewhere(fault) })
  })
  var late = new Promise(function (resolve) {
    found.then(function (kept) {
      // What a form has done must be seen, however slow the network is.
      if (kept && !form) setTimeout(function () { resolve(marked(kept, 'slow')) }, DEADLINE_MS)
    })
  })
  event.waitUntil(found)
  return Promise.race([answered, late])
}

function load (event, key) {
  return fetch(event.request).then(function (answer) {
    if (isOffice || !answer.ok || answer.redirected) return answer
    var copy = answer.clone()
    event.waitUntil(caches.open('growr').then(function (cache) { return cache.put(key, copy) }))
    return answer
  })
}

// The form in a kept page works only once.
function renew (key) {
  return Promise.all([caches.open('growr'), fetch(key, { credentials: 'same-origin' })]).then(function (both) {
    return both[1].ok && !both[1].redirected ? both[0].put(key, both[1]) : both[0].delete(key)
  })
}

function find (key) { return caches.match(key, { ignoreVary: true }) }

// Without a network, every other page of the office leads to the sheets on this phone.
function elsewhere (fault) {
  return find(sheets).then(function (list) {
    if (!list) throw fault
    return Response.redirect(sheets)
  })
}

// Sheets have the names of borrowers, so each has a last moment.
function sweep () {
  return caches.keys().then(function (names) {
    return Promise.all(names.filter(function (name) { return /^sheets\//.test(name) }).map(function (name) {
      return caches.open(name).then(sweepOne)
    }))
  })
}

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
  return page.clone().text().then(function (text) {
    var headers = { 'Content-Type': 'text/html; charset=utf-8' }
    headers['Content-Security-Policy'] = page.headers.get('Content-Security-Policy')
    text = text.replace('offline" hidden', 'offline"').replace('why="' + why + '" hidden', 'why="' + why + '"')
    return new Response(text.replace(/<p class="notice done".*?<\/p>/, ''), { headers: headers })
  })
}
