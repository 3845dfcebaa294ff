// The address has the whole view: which page is open, and all that was chosen in it.
import { useEffect, useState } from 'preact/hooks'

export interface Address {
  path: string
  query: URLSearchParams
}

const changed = new Set<() => void>()

export const address = (): Address => ({
  path: location.pathname,
  query: new URLSearchParams(location.search),
})

/** useAddress returns the current address, and renders the component again when it changes. */
export function useAddress(): Address {
  const [, render] = useState(0)
  useEffect(() => {
    const listener = () => render((count) => count + 1)
    changed.add(listener)
    return () => void changed.delete(listener)
  }, [])
  return address()
}

/** link returns the address with other parameters. An empty value removes one. */
export function link(path: string, changes: Record<string, string> = {}, from = new URLSearchParams()): string {
  const query = new URLSearchParams(from)
  for (const [name, value] of Object.entries(changes)) {
    if (value) query.set(name, value)
    else query.delete(name)
  }
  const text = query.toString()
  return text ? `${path}?${text}` : path
}

/** go opens an address. With replace, the browser's back button skips the present one. */
export function go(to: string, replace = false): void {
  if (to === location.pathname + location.search) return
  history[replace ? 'replaceState' : 'pushState'](null, '', to)
  for (const listener of changed) listener()
}

/** choose changes parameters of the present address. */
export function choose(changes: Record<string, string>, replace = false): void {
  const { path, query } = address()
  go(link(path, changes, query), replace)
}

addEventListener('popstate', () => changed.forEach((listener) => listener()))

// Links within the page do not load it again.
addEventListener('click', (event) => {
  const anchor = (event.target as Element).closest?.('a')
  const plain = !event.defaultPrevented && event.button === 0 && !event.metaKey && !event.ctrlKey && !event.shiftKey
  if (!anchor || !plain || anchor.target || anchor.origin !== location.origin) return
  event.preventDefault()
  go(anchor.pathname + anchor.search)
})
