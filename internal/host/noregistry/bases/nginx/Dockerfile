# Takes the place of the image nginx where no registry provides it: the same folders, with nginx of Debian.
FROM debian:trixie-slim
COPY certificates base/commands base/setup /usr/local/lib/pawskind/
RUN sh /usr/local/lib/pawskind/setup nginx gettext-base curl \
    && rm -rf /etc/nginx/sites-enabled /usr/share/nginx/html/* \
    && useradd --system --no-create-home --shell /usr/sbin/nologin nginx \
    && sed -i 's/^user .*/user nginx;/; s,^error_log .*,error_log /dev/stderr notice;,; s,access_log .*,access_log /dev/stdout;,; /sites-enabled/d; /modules-enabled/d' /etc/nginx/nginx.conf \
    && mkdir -p /var/log/nginx && ln -s /dev/stdout /var/log/nginx/access.log && ln -s /dev/stderr /var/log/nginx/error.log
COPY nginx/default.conf /etc/nginx/conf.d/
COPY nginx/start /docker-entrypoint.sh
EXPOSE 80
STOPSIGNAL SIGQUIT
ENTRYPOINT ["sh", "/docker-entrypoint.sh"]
CMD ["nginx", "-g", "daemon off;"]
