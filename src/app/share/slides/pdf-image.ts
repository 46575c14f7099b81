import type { PDFContext, PDFRef } from '@cantoo/pdf-lib'

/**
 * Adds a PNG to a PDF as an image with a soft mask (ISO 32000-1, 8.9.5 and 11.6.5.3). The browser decodes and compresses
 * it, because pdf-lib's own `embedPng` takes four times as long and freezes the page meanwhile.
 */
export async function embedPng(context: PDFContext, address: string): Promise<PDFRef> {
  const { data, width, height } = await pixelsOf(address)
  const colors = new Uint8Array(3 * width * height)
  const opacities = new Uint8Array(width * height)
  let isOpaque = true
  for (let pixel = 0; pixel < opacities.length; pixel++) {
    for (let channel = 0; channel < 3; channel++) colors[3 * pixel + channel] = data[4 * pixel + channel] as number
    opacities[pixel] = data[4 * pixel + 3] as number
    isOpaque &&= opacities[pixel] === 255
  }
  const image = { Type: 'XObject', Subtype: 'Image', Width: width, Height: height, BitsPerComponent: 8 }
  const add = async (bytes: Uint8Array<ArrayBuffer>, fields: object): Promise<PDFRef> =>
    context.register(context.stream(await deflated(bytes), { ...image, ...fields, Filter: 'FlateDecode' }))
  const mask = isOpaque ? undefined : await add(opacities, { ColorSpace: 'DeviceGray' })
  return await add(colors, { ColorSpace: 'DeviceRGB', SMask: mask })
}

async function pixelsOf(address: string): Promise<ImageData> {
  const image = Object.assign(new Image(), { src: address })
  await image.decode()
  const { width, height } = image
  const pen = new OffscreenCanvas(width, height).getContext('2d', { willReadFrequently: true })
  if (pen === null) throw new Error('This browser cannot draw the pictures of a PDF.')
  pen.drawImage(image, 0, 0)
  return pen.getImageData(0, 0, width, height)
}

async function deflated(bytes: Uint8Array<ArrayBuffer>): Promise<Uint8Array> {
  const stream = new Blob([bytes]).stream().pipeThrough(new CompressionStream('deflate'))
  return new Uint8Array(await new Response(stream).arrayBuffer())
}
