import { useLayoutEffect, useRef, useState } from 'preact/hooks'

/** useSize returns a reference for an element, and its present size in pixels. */
export function useSize<T extends HTMLElement>() {
  const element = useRef<T>(null)
  const [size, setSize] = useState({ width: 0, height: 0 })
  useLayoutEffect(() => {
    const watcher = new ResizeObserver(([entry]) => {
      const { width, height } = entry.contentRect
      setSize({ width: Math.floor(width), height: Math.floor(height) })
    })
    watcher.observe(element.current!)
    return () => watcher.disconnect()
  }, [])
  return { element, ...size }
}

export const px = (n: number): string => `${n}px`
