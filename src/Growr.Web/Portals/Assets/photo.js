// Shrinks a large photo before it is sent, because the phone pays for every byte. Small print stays legible.
const BYTES_MAX = 2 * 1024 * 1024
const SIDE_MAX = 3072

async function shrink (photo) {
  const picture = await createImageBitmap(photo, { imageOrientation: 'from-image' })
  const scale = Math.min(1, SIDE_MAX / Math.max(picture.width, picture.height))
  const canvas = new OffscreenCanvas(Math.ceil(picture.width * scale), Math.ceil(picture.height * scale))
  const surface = canvas.getContext('2d')
  surface.imageSmoothingQuality = 'high'
  surface.drawImage(picture, 0, 0, canvas.width, canvas.height)
  picture.close()
  return new File([await canvas.convertToBlob({ type: photo.type, quality: 0.8 })], photo.name, { type: photo.type })
}

document.addEventListener('change', async ({ target }) => {
  const photo = target.files?.[0]
  if (photo?.type !== 'image/jpeg' || photo.size <= BYTES_MAX) return
  // An old browser, or one that cannot read this photo, sends it as it is. The node then cleans or refuses it.
  const small = await shrink(photo).catch(() => photo)
  if (target.files[0] !== photo || small.size >= photo.size) return
  const chosen = new DataTransfer()
  chosen.items.add(small)
  target.files = chosen.files
})
