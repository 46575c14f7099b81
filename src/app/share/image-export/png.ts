import type { ExportedImage } from './draw.ts'

/** Pixels of the file for each of the page: sharp on a slide. */
const SHARP = 2

/** The file of a picture that is being drawn, or an error message. */
export async function fileOf(drawn: Promise<ExportedImage | string>, format: 'svg' | 'png'): Promise<Blob | string> {
  const picture = await drawn.catch((error: Error) => error.message)
  if (typeof picture === 'string') return picture
  if (format === 'svg') return new Blob([picture.svg], { type: 'image/svg+xml' })
  return (await pngOf(picture)) ?? 'This browser cannot draw the picture as a PNG; take the SVG.'
}

/** The picture as a PNG; null if the browser cannot draw it. */
export async function pngOf(picture: ExportedImage): Promise<Blob | null> {
  try {
    const canvas = await canvasOf(picture)
    return await new Promise((resolve) => canvas.toBlob(resolve, 'image/png'))
  } catch {
    return null
  }
}

/** The picture as the data URL of a PNG. */
export const pngAddressOf = async (picture: ExportedImage): Promise<string> => (await canvasOf(picture)).toDataURL()

async function canvasOf(picture: ExportedImage): Promise<HTMLCanvasElement> {
  const size = { width: picture.width * SHARP, height: picture.height * SHARP }
  const canvas = Object.assign(document.createElement('canvas'), size)
  const pen = canvas.getContext('2d', { willReadFrequently: true }) as CanvasRenderingContext2D
  pen.drawImage(await decoded(picture.svg, size.width, size.height), 0, 0, size.width, size.height)
  return canvas
}

/** An SVG as an image that a canvas can paint at this size. */
export async function decoded(svg: string, width: number, height: number): Promise<HTMLImageElement> {
  const image = new Image(width, height)
  image.src = URL.createObjectURL(new Blob([svg], { type: 'image/svg+xml' }))
  await image.decode().finally(() => URL.revokeObjectURL(image.src))
  return image
}
