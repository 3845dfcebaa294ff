// Requests to the server.
import { useEffect, useRef, useState } from 'preact/hooks'
import type { Trouble } from './types'

/** Failure is an answer with a problem and its remedy. */
export class Failure extends Error {
  constructor(readonly trouble: Trouble) {
    super(trouble.what)
  }
}

const gone: Trouble = {
  code: '',
  what: 'The dashboard has ended',
  do: 'Run pawskind dashboard again',
}
const signedOut: Trouble = {
  code: '',
  what: 'This page has no session',
  do: 'Press Enter where pawskind dashboard runs, and open the new link',
}

// The link of pawskind dashboard brings a key. Browsers send a cookie to all ports of an address, but keep what a page
// has stored apart.
function pageKey(): string {
  if (location.hash.startsWith('#key=')) {
    localStorage.setItem('key', location.hash.slice('#key='.length))
    history.replaceState(null, '', location.pathname + location.search)
  }
  return localStorage.getItem('key') ?? ''
}

/** keyed returns a path of the API with the key of this page. */
export const keyed = (path: string): string => `${path}${path.includes('?') ? '&' : '?'}key=${pageKey()}`

/** fetchJSON returns the answer to a request, or throws a Failure. */
export async function fetchJSON<T>(path: string, options: RequestInit = {}): Promise<T> {
  const response = await fetch(keyed(path), options).catch((error: unknown) => {
    if (options.signal?.aborted) throw error
    throw new Failure(gone)
  })
  if (response.status === 401) throw new Failure(signedOut)
  const body: unknown = await response.json()
  if (!response.ok) throw new Failure(body as Trouble)
  return body as T
}

/** explain returns a problem and its remedy as sentences. */
export const explain = ({ what, do: remedy }: Trouble): string =>
  [what[0].toUpperCase() + what.slice(1), remedy].filter(Boolean).join('. ') + '.'

export interface Loaded<T> {
  data?: T
  trouble?: Trouble
  loading: boolean
  /** again repeats the request. */
  again: () => void
}

/** useFetch requests a path when it changes, and again after each interval (in milliseconds) while the page is seen. */
export function useFetch<T>(path: string, interval = 0): Loaded<T> {
  const [result, setResult] = useState<{ path: string; data?: T; trouble?: Trouble }>({ path: '' })
  const [round, setRound] = useState(0)
  const [loading, setLoading] = useState(true)
  const visible = useVisible()
  useEffect(() => {
    if (!path || !visible) return undefined
    const stop = new AbortController()
    let timer = 0
    const load = async () => {
      setLoading(true)
      try {
        const data = await fetchJSON<T>(path, { signal: stop.signal })
        setResult({ path, data })
      } catch (error) {
        if (stop.signal.aborted) return
        const trouble = error instanceof Failure ? error.trouble : { code: '', what: String(error), do: '' }
        setResult((before) => ({ path, trouble, data: before.path === path ? before.data : undefined }))
      }
      setLoading(false)
      if (interval) timer = window.setTimeout(load, interval)
    }
    void load()
    return () => {
      stop.abort()
      clearTimeout(timer)
    }
  }, [path, interval, round, visible])
  return { data: result.data, trouble: result.trouble, loading, again: () => setRound(round + 1) }
}

/** useStream listens to a path while the page is seen. It returns what is wrong with the connection. */
export function useStream<T>(path: string, take: (data: T) => void): Trouble | undefined {
  const [trouble, setTrouble] = useState<Trouble>()
  const visible = useVisible()
  const latest = useRef(take)
  latest.current = take
  useEffect(() => {
    if (!path || !visible) return undefined
    let source: EventSource
    let timer = 0
    const connect = () => {
      source = new EventSource(keyed(path))
      source.onopen = () => setTrouble(undefined)
      source.onmessage = (event) => latest.current(JSON.parse(event.data) as T)
      source.onerror = () => {
        source.close()
        timer = window.setTimeout(connect, 1000)
        fetchJSON('/api/session').catch((error: unknown) => error instanceof Failure && setTrouble(error.trouble))
      }
    }
    connect()
    return () => {
      source.close()
      clearTimeout(timer)
    }
  }, [path, visible])
  return trouble
}

/** useVisible reports whether the page can be seen. Otherwise it requests nothing. */
export function useVisible(): boolean {
  const [visible, setVisible] = useState(!document.hidden)
  useEffect(() => {
    const listener = () => setVisible(!document.hidden)
    document.addEventListener('visibilitychange', listener)
    return () => document.removeEventListener('visibilitychange', listener)
  }, [])
  return visible
}
