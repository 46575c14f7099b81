import { create } from 'zustand'

/** Whether the console is beside the stage, and the client that it types into. */
export const useConsole = create<{ isOpen: boolean; client: string }>(() => ({ isOpen: false, client: 'c1' }))

export const toggleConsole = (): void => useConsole.setState(({ isOpen }) => ({ isOpen: !isOpen }))
