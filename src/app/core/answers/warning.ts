import { create } from 'zustand'

/** Whether the caption is amber or red. */
export const useCaptionWarns = create<boolean>()(() => false)
