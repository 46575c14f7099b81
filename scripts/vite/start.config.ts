import { createLogger, defineConfig } from 'vite'
import { LOCAL_FOLDER, ROOT } from '../build/outputs.ts'
import { pageOnRequest } from './on-request.ts'

const flags = process.env['START_FLAGS']?.split(' ') ?? []

const logger = createLogger()
const logError = logger.error.bind(logger)
// Vite prints a stack trace if it cannot start the program that opens a browser.
logger.error = (message, options) =>
  message.startsWith('Error: spawn ') ? logger.info('Open this address in your browser.') : logError(message, options)

/** The server of `npm start`. It has the development server's port, because browsers keep progress by origin. */
export default defineConfig({
  root: ROOT,
  customLogger: logger,
  plugins: [pageOnRequest(flags.includes('--force'))],
  build: { outDir: LOCAL_FOLDER },
  preview: { port: 5173, ...(flags.includes('--cors') && { cors: true }) },
})
