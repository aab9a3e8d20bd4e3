// Keeps the pages under /my that a borrower has seen, for when there is no network. Signing out empties it.
'use strict'
self.addEventListener('install', function () { self.skipWaiting() })
self.addEventListener('activate', function (event) { event.waitUntil(self.clients.claim()) })

self.addEventListener('fetch', function (event) {
  var request = event.request
  if (request.method !== 'GET') return
  // A page is kept once, whatever its query says.
  var key = request.mode === 'navigate' ? request.url.split(/[?#]/)[0] : request.url
  event.respondWith(fetch(request).then(function (answer) {
    if (!answer.ok || answer.redirected) return answer
    var copy = answer.clone()
    event.waitUntil(caches.open('growr').then(function (cache) { return cache.put(key, copy) }))
    return answer
  }, function (fault) {
    return caches.match(key, { ignoreVary: true }).then(function (kept) {
      if (!kept) throw fault
      return request.mode === 'navigate' ? marked(kept) : kept
    })
  }))
})

// An old amount must not look like today's.
function marked (page) {
  return page.text().then(function (text) {
    var headers = { 'Content-Type': 'text/html; charset=utf-8' }
    headers['Content-Security-Policy'] = page.headers.get('Content-Security-Policy')
    return new Response(text.replace('offline" hidden', 'offline"').replace(/<p class="notice done".*?<\/p>/, ''), {
      headers: headers
    })
  })
}
